@import java.util.Optional
@param onsite.app.platform.problemlists.ProblemList list
@param Optional<onsite.app.platform.schedule.StoredInterviewTarget> plan
@if(plan.isEmpty())
<a href="/plan">Make a plan to follow it</a>
@elseif(plan.get().list().equals(Optional.of(list.id())))
<a href="/plan">Your plan follows this list</a>
@else
<form method="post" action="/lists/${list.id()}/follow"><button>Use this list in my plan</button></form>
@endif
