package dev.faultline.harness.system.internal;

/**
 * A system whose nodes are the dependencies of one application, such as its database and its broker. Network faults
 * hit the application's connections by default, and the application need not serve while it lacks any group.
 */
public interface ServesOneApplication {}
