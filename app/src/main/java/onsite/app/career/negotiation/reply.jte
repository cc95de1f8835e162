@import onsite.app.career.negotiation.RecruiterCallView
@param RecruiterCallView view
@param RecruiterCallView.Option option
!{var saying = option.saying(); String kind = saying.kind().id(); boolean isRefused = option.chosen() && !view.complaint().isEmpty();}
<li><input type="radio" name="say" id="say-${kind}" value="${kind}" checked="${option.chosen()}" required aria-describedby="${option.note().isEmpty() ? null : "note-" + kind}">
  @if(saying.kind().hasParts())
  <div>
    <p><label for="say-${kind}">“${saying.before()}</label>@for(var blank : option.blanks())${blank.before()}
      !{boolean isWrong = !view.sent().complaint(blank.field()).isEmpty();}
      <span class="nowrap"><input type="text" name="${blank.field()}" value="${blank.amount()}" size="${Math.max(4, blank.amount().length())}"
          maxlength="60" autocomplete="off" aria-label="${saying.before()} … ${blank.unit()}"
          aria-invalid="${isWrong ? "true" : null}" aria-describedby="${isWrong ? "complaint" : null}"> ${blank.unit()}</span>@endfor${option.after()}
      @if(!option.note().isEmpty()) <small class="hint-line" id="note-${kind}">${option.note()}</small>@endif
      @if(isRefused)<span class="complaint" id="complaint" role="alert">${view.complaint()}</span>@endif
    </p>
    @for(var blank : option.blanks())@template.platform.html.choices(form = view.sent(), name = blank.field(), about = "complaint")@endfor
  </div>
  @elseif(saying.amount().isEmpty())
  <label for="say-${kind}">“${saying.before()}”@if(!option.note().isEmpty()) <small class="hint-line" id="note-${kind}">${option.note()}</small>@endif</label>
  @else
  <div>
    <p><label for="say-${kind}">“${saying.before()}</label>
      <span class="nowrap"><input type="text" name="amount-${kind}" value="${option.amount()}" size="${Math.max(4, option.amount().length())}"
          maxlength="60" autocomplete="off" aria-label="${saying.before()}"
          aria-invalid="${isRefused ? "true" : null}" aria-describedby="${isRefused ? "complaint" : null}">${option.after()}</span>
      @if(!option.note().isEmpty()) <small class="hint-line" id="note-${kind}">${option.note()}</small>@endif
      @if(isRefused)<span class="complaint" id="complaint" role="alert">${view.complaint()}</span>@endif
    </p>
    @template.platform.html.choices(form = view.sent(), name = "amount-" + kind, about = "complaint")
  </div>
  @endif
</li>
