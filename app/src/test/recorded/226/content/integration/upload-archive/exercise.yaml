name: Upload the archive
difficulty: medium
topics: [uploads, checksums, retries, polling]
parts:
  - minutes: 10
    hints:
      - A backup isn't text. Read it as bytes, and send those bytes as the body.
      - The method is PUT, and an empty file is still a file.
  - minutes: 15
    hints:
      - Loop while the offset is less than the size. Then a size that's a multiple of 4,096 needs no special case.
      - The checksum is optional, but without it, nobody notices damage. Send it for each piece, and for small files.
  - minutes: 20
    hints:
      - After a broken connection, how much of the piece arrived? Only Tamarack knows.
      - After any failure, ask for the offset, and cut the next piece from there. It needn't be a multiple of 4,096.
      - Save the upload's ID before you send a piece. After a restart, skip the files that Tamarack already has.
  - minutes: 15
    hints:
      - Waiting for each file before you upload the next takes too long. Upload them all first.
      - Go through the unfinished files in rounds, and sleep for the longest `check_after` of each round.
      - A file that failed needs a new upload, so forget its saved ID.
