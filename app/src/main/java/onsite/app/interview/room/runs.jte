@import onsite.app.interview.mock.CodingView
@param CodingView coding
<div id="runs">
!{var result = coding.result();}
@if(coding.assessed().isPresent())
@template.interview.room.assessed(result = coding.assessed().get())
@elseif(result.isPresent())
@template.platform.report.result(result = result.get())
@endif
@if(!coding.runs().isEmpty())
<details class="more" open="${result.isEmpty()}">
  <summary>All runs</summary>
  <ul class="shortcuts">
    @for(var run : coding.runs())
    <li>
      @if(coding.item().plan().assessed())<span>${run.title()}</span>@else<a href="/submissions/${run.id()}">${run.title()}</a>@endif
      @template.platform.report.verdict(sign = run.verdict())
    </li>
    @endfor
  </ul>
</details>
@endif
</div>
