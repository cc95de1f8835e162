@param onsite.codebase.review.ProgramReview review
@if(!review.shown().input().isEmpty())
<div class="values">
  <div><h3>Input</h3><pre class="value">${review.shown().input()}</pre></div>
  <div><h3>Expected</h3><pre class="value"><ins>${review.shown().expected()}</ins></pre></div>
  <div><h3>Theirs</h3><pre class="value"><del>${review.shown().theirs()}</del></pre></div>
</div>
@endif
