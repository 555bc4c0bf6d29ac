apiVersion: v2
name: operated
description: A small operator creates three etcd pods for a custom resource, and a hook sets a random password.
version: 1.0.0
kubeVersion: "<1.35.0-0"
