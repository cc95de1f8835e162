@import onsite.app.platform.html.Markdown
@param onsite.app.interview.debrief.RoundDebriefSection part
@if(part.example().isPresent())
  !{var example = part.example().get();}
  <div class="compared">
    @if(!part.yours().isBlank())<div><h3>You wrote</h3><p class="asks">${part.yours()}</p></div>@endif
    <div>
      <h3>A strong story, invented</h3>
      <p class="hint-line">It answers “${example.story().asks()}”</p>
      @template.platform.answers.telling(pieces = example.strong())
    </div>
  </div>
  @template.platform.answers.differences(story = example.story())
  <p><a href="${example.address()}">See the same story told weakly</a></p>
  <h3>For your question, a strong answer covers</h3>
@endif
@if(part.example().isEmpty() && !part.yours().isBlank() && !part.strong().isEmpty())
  @template.platform.answers.compared(yours = part.yours(), strong = part.strong())
@else
  <ul class="plain-list">@for(String line : part.strong())<li>${line}</li>@endfor</ul>
@endif
@if(!part.stories().isEmpty())<p>${part.stories()} <a href="/stories">Your stories</a></p>@endif
@if(!part.followUps().isEmpty())
  <h3>Follow-up questions</h3>
  <ul class="follow-ups">
    @for(var each : part.followUps())
      <li>
        <p><b>${each.question()}</b></p>
        @if(each.yours().isBlank())
          <div class="prose muted">${Markdown.render(each.strong())}</div>
        @else
          <div class="compared">
            <div><h4>You said</h4><p class="asks">${each.yours()}</p></div>
            @if(!each.strong().isEmpty())<div><h4>A strong answer</h4><div class="prose">${Markdown.render(each.strong())}</div></div>@endif
          </div>
        @endif
      </li>
    @endfor
  </ul>
@endif
@if(!part.stages().isEmpty())<p class="hint-line">Time by stage: ${part.stages()}</p>@endif
