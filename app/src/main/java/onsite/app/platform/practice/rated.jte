@import java.util.Optional
@import onsite.app.platform.practice.SubmissionRatingView
@param Optional<SubmissionRatingView> rated
<div id="rated">
@if(rated.isPresent() && rated.get().again().isEmpty())
<p class="hint-line last">${rated.get().reason()}</p>
@elseif(rated.isPresent())
!{SubmissionRatingView view = rated.get();}
<form method="post" action="/submissions/${view.submission()}/rating" class="rated row hint-line last">
  <p>${view.reason()} ${view.again()}</p>
  <div class="row" role="group" aria-label="How well you knew it">
  @for(var choice : view.choices())<button class="small" name="rating" value="${String.valueOf(choice.number())}" aria-pressed="${String.valueOf(choice.current())}">${choice.label()}</button>@endfor
  </div>
</form>
@endif
</div>
