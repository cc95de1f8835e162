package onsite.labs.rules;

import java.util.List;
import java.util.Objects;
import onsite.labs.world.ClientRequest;

/// A money transfer from one bank to another.
record Transfer(String source, String target, long amount) {
    static final String METHOD = "transfer";

    static Transfer of(ClientRequest request) {
        return new Transfer(
                String.valueOf(request.arguments().get(0)),
                String.valueOf(request.arguments().get(1)),
                (Long) Objects.requireNonNull(request.arguments().get(2)));
    }

    ClientRequest request(int at, int client, String coordinator) {
        return ClientRequest.of(at, client, coordinator, METHOD, source, target, amount);
    }

    List<String> banks() {
        return List.of(source, target);
    }

    /// Returns its effect on this bank's balance.
    long change(String bank) {
        return bank.equals(source) ? -amount : bank.equals(target) ? amount : 0;
    }
}
