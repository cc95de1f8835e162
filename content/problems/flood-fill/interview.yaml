clarifications:
  - question: Can I modify the image, or should I return a new one?
    answer: Either is fine. Nobody else uses the image while you work on it.
    phrasings:
      - Can I do it in place?
      - Does the original have to stay intact?
      - Should I copy the image?
  - question: Do all rows have the same length?
    answer: The image is a rectangle, so all rows are equally long.
    phrasings:
      - Is the image rectangular?
      - Can the rows have different lengths?
  - question: Can the area be very large?
    answer: It can cover the whole image, which has up to 2,500 pixels, or 250,000 in the follow-up.
    phrasings:
      - Can I use recursion?
      - How deep could recursion get?
  - question: Does the order of the pixels matter?
    answer: Only the final image counts, so fill the pixels in any order you like.
    phrasings:
      - Should I fill it row by row?
      - Do I have to start at the top?
hints:
  - In the first example, which pixels change right next to the start? Which ones change next to those?
  - Every pixel you fill can lead to up to four more. How do you avoid visiting the same pixel again and again?
  - A pixel that already has the new color doesn't have the old one anymore, so the image itself tells you where you've been. When does that go wrong?
  - Use depth-first or breadth-first search from the start. Change the color of each pixel as soon as you find it. If the start already has the new color, return the image right away.
followUps:
  - question: The image is huge, and most of the area consists of long horizontal lines. Can you use less memory?
    answer: Yes, with a scanline fill. Fill a whole horizontal run of pixels at once, and then look for new runs directly above and below it. The stack holds one entry per run instead of one per pixel.
  - question: How would you also fill pixels with a similar color, such as in a photo?
    answer: Compare each pixel with the color of the start, and allow a small difference. Now the new color may be similar to the old one too, so keep track of visited pixels separately.
  - question: What if people want to undo the fill?
    answer: Store the old color and the pixels you changed. To save memory, store them as runs, each with a row, a first column, and a last column.
signals:
  - Handles the case where the start already has the new color.
  - Colors a pixel when it's found, not when it's taken from the queue, or explains why both work.
  - Mentions recursion depth for large areas.
