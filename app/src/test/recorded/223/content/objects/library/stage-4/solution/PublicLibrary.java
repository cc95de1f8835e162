import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class PublicLibrary implements Library {
    private final List<Item> shelf;
    private final Map<Loan, LocalDate> loans = new HashMap<>();
    private final Holds holds = new Holds();

    PublicLibrary(List<Item> copies) {
        shelf = new ArrayList<>(copies);
    }

    @Override
    public boolean borrow(String member, Item item, LocalDate today) {
        if (isAtLimit(member, item.kind()) || !isAvailable(member, item)) {
            return false;
        }
        shelf.remove(item);
        holds.remove(member, item);
        loans.put(new Loan(member, item), today);
        return true;
    }

    @Override
    public long giveBack(String member, Item item, LocalDate today) {
        LocalDate start = loans.remove(new Loan(member, item));
        shelf.add(item);
        return Terms.of(item.kind()).lateFee(start, today);
    }

    @Override
    public boolean hold(String member, Item item) {
        if (isAvailable(member, item)) {
            return false;
        }
        holds.add(member, item);
        return true;
    }

    private boolean isAtLimit(String member, Kind kind) {
        long count = loans.keySet().stream().filter(loan -> loan.isOf(member, kind)).count();
        return count >= Terms.of(kind).limit();
    }

    private boolean isAvailable(String member, Item item) {
        return Collections.frequency(shelf, item) > holds.ahead(member, item);
    }
}
