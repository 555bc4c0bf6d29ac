package dev.faultline.harness.client;

/** A call to an application, such as placing an order. Several threads make such calls at once. */
@FunctionalInterface
public interface Write {

    /**
     * Makes the call. It is acknowledged if this method returns.
     *
     * @param id a number that no other call of the run has
     */
    void write(long id) throws Exception;
}
