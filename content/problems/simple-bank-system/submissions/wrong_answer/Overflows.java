// Wrong: truncates deposits to 32 bits.
class Bank {
    private final long[] balance;

    Bank(long[] balance) {
        this.balance = balance.clone();
    }

    boolean transfer(int account1, int account2, long money) {
        return exists(account2) && withdraw(account1, money) && deposit(account2, money);
    }

    boolean deposit(int account, long money) {
        if (!exists(account)) {
            return false;
        }
        balance[account - 1] += (int) money;
        return true;
    }

    boolean withdraw(int account, long money) {
        if (!exists(account) || balance[account - 1] < money) {
            return false;
        }
        balance[account - 1] -= money;
        return true;
    }

    private boolean exists(int account) {
        return account <= balance.length;
    }
}
