package dev.faultline.node.gossip;

import dev.faultline.node.Env;
import dev.faultline.node.part.Service;
import dev.faultline.node.protocol.MemberRequest;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.protocol.Value;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Handles clients' membership requests, and rejects invalid ones without contacting other nodes. */
final class MembershipRequestHandler implements TwoPhaseMemberChange.Desk {
    private final Env env;
    private final GossipOptions options;
    private final DurableMembership membership;
    private final MemberStatusUpdater statuses;
    private final GossipSender sender;
    private final TwoPhaseMemberChange changes;

    MembershipRequestHandler(
            Env env,
            GossipOptions options,
            DurableMembership membership,
            MemberStatusUpdater statuses,
            GossipSender sender) {
        this.env = env;
        this.options = options;
        this.membership = membership;
        this.statuses = statuses;
        this.sender = sender;
        changes = new TwoPhaseMemberChange(this);
    }

    TwoPhaseMemberChange changes() {
        return changes;
    }

    void serve(MemberRequest request, Service.Answer answer) {
        if (request instanceof MemberRequest.Remove remove) {
            remove(remove.id(), answer);
        } else if (request instanceof MemberRequest.TransferLeadership) {
            answer.give(new Response.BadRequest("no node leads here: " + request));
        } else if (!members().contains(env.self())) {
            answer.give(new Response.Refused("n" + env.self() + " is no member"));
        } else if (request instanceof MemberRequest.Add add) {
            add(add.id(), add.address(), answer);
        } else {
            answer.give(new Response.Ok(
                    new Value.Numbers(members().stream().map(Integer::longValue).toList())));
        }
    }

    /** Responds once the new node serves and a majority of the members knows of it. */
    private void add(int id, String address, Service.Answer answer) {
        if (id < 1) {
            answer.give(new Response.BadRequest("id: 1 or more, not " + id));
            return;
        }
        try {
            env.locate(id, address);
        } catch (IllegalArgumentException e) {
            answer.give(new Response.BadRequest("address: " + e.getMessage()));
            return;
        }
        changes.begin(id, address, deadline(), answer);
    }

    /** Removes any member, including this node, and responds once a majority of the others knows of it. */
    private void remove(int id, Service.Answer answer) {
        if (members().size() == 1 && members().contains(id)) {
            answer.give(new Response.Refused("n" + id + " is the last member"));
            return;
        }
        changes.begin(id, null, deadline(), answer);
    }

    private long deadline() {
        return env.monotonicNanos() + options.requestNanos();
    }

    @Override
    public long now() {
        return env.monotonicNanos();
    }

    @Override
    public SortedSet<Integer> members() {
        return membership.members();
    }

    @Override
    public int self() {
        return env.self();
    }

    @Override
    public @Nullable MemberStatus standing(int id) {
        return membership.standing(id);
    }

    @Override
    public boolean keep(int id, MemberStatus status) {
        return statuses.keep(Map.of(id, status));
    }

    @Override
    public void ask(long number, Iterable<Integer> nodes) {
        nodes.forEach(node -> sender.request(node, number));
    }
}
