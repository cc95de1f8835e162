package onsite.labs.rules.twobanks;

import java.util.List;
import onsite.labs.world.ClientRequest;

/// A money transfer from one bank to another.
record Transfer(String source, String target, long amount) {
    static final String METHOD = "transfer";

    static Transfer of(ClientRequest request) {
        return new Transfer(request.argument(0), request.argument(1), Long.parseLong(request.argument(2)));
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
