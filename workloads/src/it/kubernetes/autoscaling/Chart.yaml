apiVersion: v2
name: autoscaling
description: A web service whose HorizontalPodAutoscaler follows its CPU use.
version: 1.0.0
