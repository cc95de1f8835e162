@param onsite.app.interview.debrief.RoundDebriefs.View view
@template.interview.feedback.facts(facts = view.debrief().facts())
<p class="hint-line" id="usage">@if(view.usage().requests() > 0)<a href="/setup#language-model">Language model</a>: ${view.usage().words()}@endif</p>
