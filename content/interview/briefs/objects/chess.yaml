stages:
- approach: Describe each piece by its steps and whether they repeat, and follow them until something blocks. A class per piece also works. Common
    mistakes are jumping over pieces and switching turns after an illegal move.
- approach: Try the move on a copy, or make and undo it, and ask whether any opponent reaches the king. Checking before moving misses pinned pieces
    and retreats along the line of attack.
- approach: Add the knight as eight steps that don't repeat. If check detection reuses the movement rules, nothing else changes. Searching only
    along lines misses a knight's check.
- approach: Track which squares moves have touched, or which pieces have moved. Check the path and the king's three squares, then move both pieces.
    Candidates often forget the crossed square or the rook's history.
  followUps:
  - question: How would you detect checkmate?
    answer: I'd try every move. If none is legal, it's checkmate when the king is in check, and stalemate otherwise.
  - question: How would you add undo?
    answer: I'd keep a stack of snapshots with the board, the turn, and the castling rights.
