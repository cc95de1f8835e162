name: Chess
aliases: [chess game, board game, check and castling]
difficulty: hard
minutes: 75
