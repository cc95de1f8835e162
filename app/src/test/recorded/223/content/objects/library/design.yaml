name: Library
aliases: [library management system, lending books, late fees]
difficulty: easy
minutes: 50
