<%-- Around every result: the verdict, a few words beside it, the next step, and the evidence. --%>
@import java.util.List
@import java.util.Optional
@import onsite.app.platform.report.CompilerMessageView
@import onsite.app.platform.registry.Recommendation
@import onsite.app.platform.report.VerdictBadge
@import onsite.app.platform.html.Icons
@param String id
@param String language
@param Optional<VerdictBadge> verdict
@param boolean pending
@param String gist
@param List<CompilerMessageView> messages
@param Optional<Recommendation> next
@param Optional<String> fallback
@param gg.jte.Content evidence
@param String explaining = ""
@param String scope = "all"
@param String solution = ""
@param boolean files = false
<div id="result" class="result" data-id="${id}" data-scope="${scope}" data-language="${language}" data-pending="${pending ? "verdict" : explaining.isEmpty() ? null : "explanation"}">
  <div class="verdict-line" id="verdict-line">
    @if(verdict.isPresent())
    @template.platform.report.verdict(sign = verdict.get())
    <span class="gist">${gist}</span>
    @if(!solution.isEmpty())<a href="${solution}#solution">Compare solutions</a>@endif
    @elseif(pending)
    <span class="verdict v-wait">${Icons.of("circle-dashed")}Judging</span>
    <span class="gist">You can leave this page. You'll find the verdict in your submissions.</span>
    @else
    <span class="verdict v-wait">${Icons.of("circle-dashed")}Not judged</span>
    <form method="post" action="/submissions/${id}/judge"><button class="small">Judge it now</button></form>
    @endif
  </div>
  <div class="evidence" id="evidence" aria-busy="${pending || !explaining.isEmpty() ? "true" : null}">
    @if(fallback.isPresent())<p class="hint-line" id="fallback">${fallback.get()}</p>@endif
    @if(next.isPresent())@template.platform.registry.next(next = next.get(), size = "low")@endif
    @if(!messages.isEmpty())
    <ul class="messages" aria-label="Compiler messages">
      @for(var message : messages)
      <li>
        @if(message.line() > 0)
        <button type="button" class="small at" data-file="${message.file()}" data-line="${message.line()}"
            data-column="${message.column()}"
            data-severity="${message.severity()}">${files ? message.file() + ", line" : "Line"} ${message.line()}</button>
        @endif
        <pre>${message.text()}</pre>
      </li>
      @endfor
    </ul>
    @endif
    @if(verdict.isPresent())${evidence}@endif
    @if(!explaining.isEmpty())<p class="hint-line">${explaining}</p>@endif
  </div>
</div>
