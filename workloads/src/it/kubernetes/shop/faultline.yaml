entry: app
service: shop
groups:
  app: {nodes: [app], quorum: 1, calls: [db]}
  db: {nodes: [db]}
client:
  probe: GET /orders
  set:
    add: 'POST /orders {"id": {value}}'
    read: GET /orders
