apiVersion: v2
name: etcd
description: An etcd cluster with a fixed number of members.
version: 1.0.0
