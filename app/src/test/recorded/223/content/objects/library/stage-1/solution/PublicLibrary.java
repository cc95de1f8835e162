import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

final class PublicLibrary implements Library {
    private final List<Item> shelf;
    private final Set<Loan> loans = new HashSet<>();

    PublicLibrary(List<Item> copies) {
        shelf = new ArrayList<>(copies);
    }

    @Override
    public boolean borrow(String member, Item item) {
        if (isAtLimit(member, item.kind()) || !shelf.remove(item)) {
            return false;
        }
        loans.add(new Loan(member, item));
        return true;
    }

    @Override
    public void giveBack(String member, Item item) {
        loans.remove(new Loan(member, item));
        shelf.add(item);
    }

    private boolean isAtLimit(String member, Kind kind) {
        long count = loans.stream().filter(loan -> loan.isOf(member, kind)).count();
        return count >= Terms.of(kind).limit();
    }
}
