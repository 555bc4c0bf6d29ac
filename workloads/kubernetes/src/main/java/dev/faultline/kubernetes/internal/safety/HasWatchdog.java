package dev.faultline.kubernetes.internal.safety;

/** A cluster that has a watchdog. */
public interface HasWatchdog {
    WatchdogClient watchdog();
}
