name: "Find the Deadlock: Money Transfer"
aliases: [lock ordering, bank account]
difficulty: medium
topics: [deadlock, locks]
minutes: 15
class: Bank
promises:
  race: Data races
  hangs: Progress
  returns false: Results
  T2's bank.balance(: Once a thread sees that the money has left one account, it's in the other.
  transfer(0, 0, + returns true: A transfer to the same account changes nothing, but still fails if the balance is too low.
  transfer(1, 1, + returns true: A transfer to the same account changes nothing, but still fails if the balance is too low.
  transfer(2, 2, + returns true: A transfer to the same account changes nothing, but still fails if the balance is too low.
  otherwise: Consistency
hints:
  - Trace a transfer from 0 to 1 alongside one from 1 to 0.
  - Which lock does each thread hold, and which does it need?
  - 'Use lock ordering: take the lower-numbered account first.'
programs:
  - about: T1 moves 10 from account 0 to account 1. T2 moves 20 back.
    create: var bank = new Bank(2, 100)
    threads:
      T1: bank.transfer(0, 1, 10)
      T2: bank.transfer(1, 0, 20)
    afterwards: bank.balance(0); bank.balance(1)
  - about: Account 0 has 100. T1 and T2 both want to move 80.
    create: var bank = new Bank(2, 100)
    threads:
      T1: bank.transfer(0, 1, 80)
      T2: bank.transfer(0, 1, 80)
    afterwards: bank.balance(0); bank.balance(1)
  - about: T1 moves 10 from account 0 to account 1. T2 looks at both.
    create: var bank = new Bank(2, 100)
    threads:
      T1: bank.transfer(0, 1, 10)
      T2: bank.balance(0); bank.balance(1)
  - about: One thread moves money between three accounts.
    create: var bank = new Bank(3, 100)
    threads:
      T: bank.transfer(0, 1, 60); bank.transfer(1, 2, 100); bank.transfer(2, 0, 101); bank.transfer(1, 1, 50); bank.transfer(2, 2, 150); bank.balance(0); bank.balance(1); bank.balance(2)
  - about: Three threads move money in a cycle, from account 0 to 1, from 1 to 2, and from 2 to 0.
    create: var bank = new Bank(3, 100)
    threads:
      T1: bank.transfer(0, 1, 10)
      T2: bank.transfer(1, 2, 20)
      T3: bank.transfer(2, 0, 30)
  - about: T1 moves 10 from account 0 to account 1. T2 moves 20 back, twice.
    create: var bank = new Bank(2, 100)
    threads:
      T1: bank.transfer(0, 1, 10)
      T2: bank.transfer(1, 0, 20); bank.transfer(1, 0, 20)
  - about: Three accounts have 100 each. Two threads use the bank at the same time.
    except: [python]
    create: var bank = new Bank(3, 100)
    pick: 2
    threads:
      Up: bank.transfer(0, 1, 80)
      Back: bank.transfer(2, 0, 100)
      Down: bank.transfer(2, 1, 80)
      Too much: bank.transfer(2, 0, 150)
      Same: bank.transfer(0, 0, 100)
      Look: bank.balance(0); bank.balance(2); bank.balance(0); bank.balance(1)
    afterwards: bank.balance(0); bank.balance(1); bank.balance(2)
  - about: The bank has 257 accounts. Two threads move money between accounts 0, 1 and 256.
    except: [python, go]
    create: var bank = new Bank(257, 100)
    pick: 2
    threads:
      Up: bank.transfer(0, 1, 10); bank.transfer(0, 256, 30)
      Down: bank.transfer(256, 1, 20); bank.transfer(256, 0, 40)
    afterwards: bank.balance(0); bank.balance(1); bank.balance(256)
  - about: One thread uses two banks. One of them has a single, empty account.
    create: var bank = new Bank(2, 100); var other = new Bank(1, 0)
    threads:
      T: bank.transfer(0, 1, 100); bank.transfer(0, 1, 0); bank.transfer(1, 0, 1); bank.transfer(1, 0, 200); other.transfer(0, 0, 0); other.transfer(0, 0, 1); other.balance(0); bank.balance(0); bank.balance(1)
  - about: Account 0 pays each of 1,100 accounts. Then money moves between accounts with high numbers.
    except: [python, go]
    large: true
    create: var bank = new Bank(1100, 2000)
    threads:
      T: repeat(1100, i -> bank.transfer(0, i, 1)); bank.transfer(1099, 1099, 5); bank.transfer(1000, 1000, 5); bank.transfer(1024, 0, 7); bank.transfer(1099, 1098, 2001); bank.balance(0); bank.balance(1); bank.balance(1000); bank.balance(1024); bank.balance(1098); bank.balance(1099)
  - about: Four threads make 40 transfers each. There's always enough money.
    large: true
    create: var bank = new Bank(3, 1000)
    threads:
      T1: repeat(40, i -> bank.transfer(0, 1, 1))
      T2: repeat(40, i -> bank.transfer(1, 0, 2))
      T3: repeat(40, i -> bank.transfer(1, 2, 3))
      T4: repeat(40, i -> bank.transfer(2, 0, 5))
    afterwards: bank.balance(0); bank.balance(1); bank.balance(2)
  - about: The amounts need more than 32 bits, and the balances more than 53.
    except: [python, go]
    large: true
    create: var bank = new Bank(2, 9007199254740993L)
    threads:
      T: bank.transfer(0, 1, 5000000001L); bank.balance(0); bank.balance(1); bank.transfer(1, 0, 9007199254740993L); bank.transfer(1, 0, 5000000002L); bank.balance(0); bank.balance(1)
