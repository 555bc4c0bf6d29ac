package dev.faultline.harness.search.record;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** The kind of a search, with what only that kind observes. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = CallsSeen.class, name = "calls"),
    @JsonSubTypes.Type(value = CrashPointsSeen.class, name = "crash-points"),
    @JsonSubTypes.Type(value = CatchUpsSeen.class, name = "catch-ups"),
    @JsonSubTypes.Type(value = ImagesSeen.class, name = "crash-images"),
    @JsonSubTypes.Type(value = DeploymentSeen.class, name = "deployment")
})
public sealed interface Observed permits CallsSeen, CrashPointsSeen, CatchUpsSeen, ImagesSeen, DeploymentSeen {}
