record Loan(String member, Item item) {
    boolean isOf(String who, Kind kind) {
        return member.equals(who) && item.kind() == kind;
    }
}
