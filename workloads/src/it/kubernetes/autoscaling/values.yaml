# The CPU use at which the autoscaler adds pods, in percent of a pod's request.
target: 60
