apiVersion: v2
name: scheduler
description: Three schedulers elect a leader through ZooKeeper, which hands out tasks to a worker.
version: 1.0.0
