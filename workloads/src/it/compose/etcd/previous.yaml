# The previous minor release. Build its image first: ../../../../published-bugs/build-image etcd 3.6.18
x-previous: &previous {image: "faultline/published-etcd:3.6.18", pull_policy: never}
services:
  a: *previous
  b: *previous
  c: *previous
