// Wrong: builds each mask with a 32-bit shift, which breaks permissions 31 and up.
class PermissionTable {
    private final long[] masks;

    PermissionTable(int users) {
        masks = new long[users];
    }

    void grant(int user, int permission) {
        masks[user] |= 1 << permission;
    }

    void revoke(int user, int permission) {
        masks[user] &= ~(1 << permission);
    }

    void toggle(int user, int permission) {
        masks[user] ^= 1 << permission;
    }

    boolean check(int user, int permission) {
        return (masks[user] & (1 << permission)) != 0;
    }

    boolean hasAll(int user, long required) {
        return (masks[user] & required) == required;
    }

    long mask(int user) {
        return masks[user];
    }
}
