/// On what terms we lend a kind of item.
///
/// @param limit how many a member can have at a time
record Terms(int limit) {
    static Terms of(Kind kind) {
        return switch (kind) {
            case BOOK -> new Terms(2);
            case FILM -> new Terms(1);
        };
    }
}
