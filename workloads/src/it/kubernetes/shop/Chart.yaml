apiVersion: v2
name: shop
description: The order service of ../../compose/shop as a Deployment behind a Service, with one MongoDB server.
version: 1.0.0
