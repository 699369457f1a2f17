package io.actormesh.runtime.events.delivery;

import io.actormesh.membership.registry.ControlMessage;
import java.util.List;

/**
 * A hint to the node that holds some lanes or keys that they have work in the database. A sweep
 * finds the work if the hint is lost. The class and component names are part of the wire format.
 *
 * @param lanes the lanes that may have a ready event
 * @param keys the keys whose event in a lane is followed by further events
 */
public record Nudge(String consumer, List<String> lanes, List<String> keys)
    implements ControlMessage {}
