const WAIT_SECONDS = 10;

class Logger {
  private readonly nextAllowed = new Map<string, number>();

  shouldPrintMessage(timestamp: number, message: string): boolean {
    if (timestamp < (this.nextAllowed.get(message) ?? 0)) return false;
    this.nextAllowed.set(message, timestamp + WAIT_SECONDS);
    return true;
  }
}
