package dev.faultline.matrix;

import java.util.List;

/**
 * A request for the path {@code /SECTION/FUNCTION/ARGUMENT/...}.
 *
 * @param id its idempotency key
 */
record Request(String section, String function, List<String> arguments, String id) {
    /** The declaration of these requests in a Compose file. */
    static final String CLIENT = """
              client:
                headers: {Idempotency-Key: "{id}"}
                failed: 503
                probe: GET /probe/probe
                unique-ids: {request: POST /ids/generate, result: /value}
                set:
                  add: POST /set/add/all/{value}
                  read: {request: "GET /set/read/all?from={cursor}", result: /value, cursor: /next}
                register:
                  read: {request: "GET /register/read/{key}", result: /value, absent: 404}
                  write: POST /register/write/{key}/{value}
                  cas: {request: "POST /register/cas/{key}/{value}/{old}", rejected: 409}
                counter:
                  add: POST /counter/add/{key}/{value}
                  read: {request: "GET /counter/read/{key}", result: /value, absent: 404}
                bank:
                  open: POST /bank/open/{account}/{balance}
                  read: {request: GET /bank/read, result: /value}
                  transfer: {request: "POST /bank/transfer/{from}/{amount}/{to}", rejected: 409}
                queue:
                  enqueue: POST /queue/enqueue/{key}/{value}
                  dequeue: {request: "POST /queue/dequeue/{key}", result: /value, absent: 404}
            """;

    static Request of(String target, String id) {
        List<String> parts = List.of(target.substring(1).split("/|\\?from="));
        return new Request(parts.get(0), parts.get(1), parts.subList(2, parts.size()), id);
    }

    boolean is(String name) {
        return function.equals(name);
    }

    /** Whether it adds data. A probe counts as a write, so that the defects that stop writes apply to it. */
    boolean writes() {
        return !is("read") && !is("dequeue") && !is("open");
    }

    long number(int index) {
        return Long.parseLong(arguments.get(index));
    }
}
