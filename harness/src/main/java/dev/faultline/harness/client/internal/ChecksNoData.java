package dev.faultline.harness.client.internal;

/** A workload that writes but reads nothing back, so that a named check must show that it did any work. */
public interface ChecksNoData {}
