import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

class VendingMachine implements Machine {
    final List<Product> products;
    final List<Coin> bank = new ArrayList<>();
    final List<Coin> inserted = new ArrayList<>();
    Product lastSold;
    Mode mode;

    VendingMachine(List<Product> products) {
        this.products = new ArrayList<>(products);
        this.mode = new Idle(this);
    }

    @Override
    public void insert(Coin coin) {
        mode.insert(coin);
    }

    @Override
    public Optional<List<Coin>> buy(Product product) {
        return mode.buy(product);
    }

    @Override
    public List<Coin> cancel() {
        return mode.cancel();
    }

    @Override
    public Optional<List<Coin>> refund() {
        if (lastSold == null) {
            return Optional.empty();
        }
        Optional<List<Coin>> coins = makeChange(bank, lastSold.cents());
        coins.ifPresent(
                paid -> {
                    paid.forEach(bank::remove);
                    products.add(lastSold);
                    lastSold = null;
                });
        return coins;
    }

    static Optional<List<Coin>> makeChange(List<Coin> available, int amount) {
        List<Coin> sorted = new ArrayList<>(available);
        sorted.sort(Comparator.comparing(Coin::cents).reversed());
        return search(sorted, 0, amount);
    }

    private static Optional<List<Coin>> search(List<Coin> coins, int from, int amount) {
        if (amount == 0) {
            return Optional.of(new ArrayList<>());
        }
        for (int i = from; i < coins.size(); i++) {
            Coin coin = coins.get(i);
            if (coin.cents() > amount || i > from && coins.get(i - 1) == coin) {
                continue;
            }
            Optional<List<Coin>> rest = search(coins, i + 1, amount - coin.cents());
            if (rest.isPresent()) {
                rest.get().add(coin);
                return rest;
            }
        }
        return Optional.empty();
    }
}
