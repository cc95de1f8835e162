@param onsite.app.platform.practice.SelfRatingView rate
@if(!rate.state().isEmpty())
<form method="post" action="${rate.address()}/undo" class="row muted">
  <span id="state" tabindex="-1" autofocus="${rate.justDone()}">${rate.state()}</span>
  @if(rate.undoable())<button class="link">Undo</button>@endif
</form>
@endif
@if(rate.next().isPresent())@template.platform.registry.next(next = rate.next().get(), size = "low")@endif
