package dev.faultline.harness.junit;

/** Maven would run nothing for the name of the abstract class. */
class InheritedCallerTest extends InheritedCallerContract {}
