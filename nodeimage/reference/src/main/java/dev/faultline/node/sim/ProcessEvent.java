package dev.faultline.node.sim;

import dev.faultline.node.NodeProgram;

/** An event for a process, in the form of a call into its program. */
interface ProcessEvent {
    void handle(NodeProgram program);
}
