x-config: &config {image: "mongo:7", command: mongod --configsvr --replSet config}
services:
  router1: &router {image: "mongo:7", command: mongos --configdb config/config1:27019}
  router2: *router
  config1: *config
  config2: *config
  east-a: {image: "mongo:7", command: mongod --shardsvr --replSet east}
  east-b: {image: "mongo:7", command: mongod --shardsvr --replSet east}
  west-a: {image: "mongo:7", command: mongod --shardsvr --replSet west --port 27020}
  west-b: {image: "mongo:7", command: mongod --shardsvr --replSet west --port 27020}
