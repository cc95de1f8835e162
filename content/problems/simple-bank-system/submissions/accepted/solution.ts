class Bank {
  private readonly balance: bigint[];

  constructor(balance: bigint[]) {
    this.balance = [...balance];
  }

  transfer(account1: number, account2: number, money: bigint): boolean {
    return this.exists(account2) && this.withdraw(account1, money) && this.deposit(account2, money);
  }

  deposit(account: number, money: bigint): boolean {
    if (!this.exists(account)) return false;
    this.balance[account - 1] += money;
    return true;
  }

  withdraw(account: number, money: bigint): boolean {
    if (!this.exists(account) || this.balance[account - 1] < money) return false;
    this.balance[account - 1] -= money;
    return true;
  }

  private exists(account: number): boolean {
    return account <= this.balance.length;
  }
}
