replicas: 3
image: faultline/etcd
imagePullPolicy: Never
