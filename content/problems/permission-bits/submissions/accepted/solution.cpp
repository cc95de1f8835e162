class PermissionTable {
public:
    PermissionTable(int users) : masks(users) {}

    void grant(int user, int permission) {
        masks[user] |= bit(permission);
    }

    void revoke(int user, int permission) {
        masks[user] &= ~bit(permission);
    }

    void toggle(int user, int permission) {
        masks[user] ^= bit(permission);
    }

    bool check(int user, int permission) {
        return (masks[user] & bit(permission)) != 0;
    }

    bool hasAll(int user, long long required) {
        return (masks[user] & required) == required;
    }

    long long mask(int user) {
        return masks[user];
    }

private:
    vector<long long> masks;

    // 1LL, because shifting an int by 32 or more is undefined.
    static long long bit(int permission) {
        return 1LL << permission;
    }
};
