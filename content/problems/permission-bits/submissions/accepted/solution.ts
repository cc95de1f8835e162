// A bigint, because shifting a number wraps around after 32 bits.
function bit(permission: number): bigint {
  return 1n << BigInt(permission);
}

class PermissionTable {
  private readonly masks: BigInt64Array;

  constructor(users: number) {
    this.masks = new BigInt64Array(users);
  }

  grant(user: number, permission: number): void {
    this.masks[user] |= bit(permission);
  }

  revoke(user: number, permission: number): void {
    this.masks[user] &= ~bit(permission);
  }

  toggle(user: number, permission: number): void {
    this.masks[user] ^= bit(permission);
  }

  check(user: number, permission: number): boolean {
    return (this.masks[user] & bit(permission)) !== 0n;
  }

  /**
   * @param {number} user
   * @param {bigint} required
   */
  hasAll(user: number, required: bigint): boolean {
    return (this.masks[user] & required) === required;
  }

  mask(user: number): bigint {
    return this.masks[user];
  }
}
