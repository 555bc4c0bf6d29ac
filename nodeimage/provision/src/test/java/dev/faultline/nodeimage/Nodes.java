package dev.faultline.nodeimage;

/** A place where tests run the programs of the node image. */
interface Nodes extends AutoCloseable {
    /** Starts a node without sshd, and returns its ID. */
    String node();

    /** Like {@link #node}, for a node that may mount a file system. */
    String nodeWithDisk();

    /** Runs a shell line that must succeed, and returns both its outputs in the order in which they were written. */
    String on(String node, String line);

    /** Like {@link #on}, for a line that may fail. The output ends with the exit code. */
    default String tryOn(String node, String line) {
        return on(node, "{ " + line + "; }; echo \"exit $?\"");
    }

    @Override
    void close();
}
