package dev.faultline.matrix;

/** How the store is deployed, as the part of a Compose file that comes before the client. */
enum Shape {
    ONE_NODE("""
            services:
              store: {image: broken-store}
            x-faultline:
              nodes: [store]
              port: 80
            """),
    THREE_NODES("""
            services:
              store: {image: broken-store, deploy: {replicas: 3}}
            x-faultline:
              nodes: [store]
              port: 80
            """),
    /** The first node is a balancer, which sends requests to the running replicas in turn. */
    BEHIND_ENTRY("""
            services:
              balancer: {image: balancer}
              store: {image: broken-store, deploy: {replicas: 2}}
            x-faultline:
              entry: balancer
              groups:
                balancer: {nodes: [balancer], port: 80, calls: [store]}
                store: {nodes: [store], port: 80}
            """);

    final String compose;

    Shape(String compose) {
        this.compose = compose;
    }
}
