import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

final class PublicLibrary implements Library {
    private final List<Item> shelf;
    private final Map<Loan, LocalDate> loans = new HashMap<>();

    PublicLibrary(List<Item> copies) {
        shelf = new ArrayList<>(copies);
    }

    @Override
    public boolean borrow(String member, Item item, LocalDate today) {
        if (isAtLimit(member, item.kind()) || !shelf.remove(item)) {
            return false;
        }
        loans.put(new Loan(member, item), today);
        return true;
    }

    @Override
    public long giveBack(String member, Item item, LocalDate today) {
        LocalDate start = loans.remove(new Loan(member, item));
        shelf.add(item);
        return Terms.of(item.kind()).lateFee(start, today);
    }

    private boolean isAtLimit(String member, Kind kind) {
        long count = loans.keySet().stream().filter(loan -> loan.isOf(member, kind)).count();
        return count >= Terms.of(kind).limit();
    }
}
