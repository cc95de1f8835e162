@param onsite.rubrics.Quotes.Passage passage
<blockquote>${passage.before()}<mark>${passage.quote()}</mark>${passage.after()}</blockquote>
