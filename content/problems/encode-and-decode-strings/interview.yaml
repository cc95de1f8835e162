clarifications:
  - question: Which characters can the strings contain?
    answer: Any character with a code from 0 to 255 can occur, including line breaks and commas. As a follow-up, allow all of Unicode.
    phrasings:
      - Is it just ASCII?
      - Is there a character that never occurs?
      - Can I use a comma as the separator?
  - question: Can I use JSON?
    answer: JSON would work, but I'd like to see a format of your own. Only your decode function has to read it.
    phrasings:
      - Can I call a serialization library?
      - Does the result have to be readable?
  - question: Do I have to handle invalid input in decode?
    answer: decode always gets exactly what encode returned, so you don't have to validate it.
    phrasings:
      - Can the encoded string be damaged?
      - Can part of the string be missing?
  - question: Does the encoded string have to be short?
    answer: A few extra characters per string are fine.
    phrasings:
      - Should I compress the data?
      - Is there a limit on the length of the result?
hints:
  - Join "a,b" and "c" with a comma. What does your decoder make of "a,b,c"?
  - Whatever separator you pick, a string can contain it. What could the decoder know in advance, so that it doesn't have to search for the end of a string?
  - If it knows the length of the next string, it can read exactly that many characters without looking at them.
  - Use a length prefix. Write the length, a character that isn't a digit, and then the string itself.
followUps:
  - question: The strings arrive over a network, in pieces of any size. What changes in your decoder?
    answer: Nothing in the format. The decoder keeps what it has received in a buffer. It waits until it has a complete length and that many characters, emits the string, and continues.
  - question: What would you do if one string could be several gigabytes long?
    answer: You may not know its length before you've read it. Send it in chunks, each with its own length, and end with a chunk of length 0. HTTP's chunked encoding works like this.
signals:
  - Notices that any separator can occur in the data.
  - Tests the empty array and the empty string.
  - Can explain why the decoder never misreads a digit in the data as a length.
