import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the machine does depends on whether there's money in it. */
abstract class Mode {
    protected final VendingMachine machine;

    Mode(VendingMachine machine) {
        this.machine = machine;
    }

    abstract void insert(Coin coin);

    abstract Optional<List<Coin>> buy(Product product);

    abstract List<Coin> cancel();
}

class Idle extends Mode {
    Idle(VendingMachine machine) {
        super(machine);
    }

    @Override
    void insert(Coin coin) {
        machine.inserted.add(coin);
        machine.mode = new HasMoney(machine);
    }

    @Override
    Optional<List<Coin>> buy(Product product) {
        return Optional.empty();
    }

    @Override
    List<Coin> cancel() {
        return List.of();
    }
}

class HasMoney extends Mode {
    HasMoney(VendingMachine machine) {
        super(machine);
    }

    @Override
    void insert(Coin coin) {
        machine.inserted.add(coin);
    }

    @Override
    Optional<List<Coin>> buy(Product product) {
        int paid = machine.inserted.stream().mapToInt(Coin::cents).sum();
        if (!machine.products.contains(product) || paid < product.cents()) {
            return Optional.empty();
        }
        List<Coin> all = new ArrayList<>(machine.bank);
        all.addAll(machine.inserted);
        Optional<List<Coin>> change = VendingMachine.makeChange(all, paid - product.cents());
        if (change.isPresent()) {
            machine.bank.addAll(machine.inserted);
            machine.inserted.clear();
            change.get().forEach(machine.bank::remove);
            machine.products.remove(product);
            machine.lastSold = product;
            machine.mode = new Idle(machine);
        }
        return change;
    }

    @Override
    List<Coin> cancel() {
        List<Coin> coins = new ArrayList<>(machine.inserted);
        machine.inserted.clear();
        machine.mode = new Idle(machine);
        return coins;
    }
}
