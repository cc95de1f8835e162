programs:
  - about: The bank has 65 accounts. Two goroutines move money between accounts 0, 1 and 64.
    create: bank := NewBank(65, 100)
    pick: 2
    threads:
      Up: bank.Transfer(0, 1, 10); bank.Transfer(0, 64, 30)
      Down: bank.Transfer(64, 1, 20); bank.Transfer(64, 0, 40)
    afterwards: bank.Balance(0); bank.Balance(1); bank.Balance(64)
  - about: Account 0 pays some of 300 accounts, and the last one pays itself.
    large: true
    create: bank := NewBank(300, 100)
    threads:
      T: bank.Transfer(0, 10, 5); bank.Transfer(0, 64, 5); bank.Transfer(0, 100, 5); bank.Transfer(0, 256, 5); bank.Transfer(0, 299, 5); bank.Transfer(299, 299, 5); bank.Balance(0); bank.Balance(43); bank.Balance(256); bank.Balance(299)
  - about: The amounts need more than 32 bits, and the balances more than 53.
    large: true
    create: bank := NewBank(2, 9007199254740993)
    threads:
      T: bank.Transfer(0, 1, 5000000001); bank.Balance(0); bank.Balance(1); bank.Transfer(1, 0, 9007199254740993); bank.Transfer(1, 0, 5000000002); bank.Balance(0); bank.Balance(1)
