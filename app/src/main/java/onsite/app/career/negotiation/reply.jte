@import onsite.app.career.negotiation.RecruiterCallView
@param RecruiterCallView view
@param RecruiterCallView.Option option
!{var saying = option.saying(); String kind = saying.kind().id();}
<li><input type="radio" name="say" id="say-${kind}" value="${kind}" checked="${option.chosen()}" required aria-describedby="${option.note().isEmpty() ? null : "note-" + kind}">
  @if(saying.amount().isEmpty())
  <label for="say-${kind}">“${saying.before()}”</label>
  @else
  <div>
    <p><label for="say-${kind}">“${saying.before()}</label>
      <span class="nowrap"><input type="text" name="amount-${kind}" value="${option.amount()}" size="${Math.max(4, option.amount().length())}"
          maxlength="60" autocomplete="off" aria-label="${saying.before()}"
          aria-invalid="${option.chosen() ? "true" : null}" aria-describedby="${option.chosen() ? "complaint" : null}">${option.after()}</span>
      @if(!option.note().isEmpty()) <small class="hint-line" id="note-${kind}">${option.note()}</small>@endif
      @if(option.chosen())<span class="complaint" id="complaint" role="alert">${view.complaint()}</span>@endif
    </p>
    @template.platform.web.choices(form = view.sent(), name = "amount-" + kind, about = "complaint")
  </div>
  @endif
</li>
