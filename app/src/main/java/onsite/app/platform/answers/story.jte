@import onsite.app.platform.html.Icons
@import onsite.app.platform.answers.StoryFeedbackView
@param StoryFeedbackView story
@for(String remark : story.remarks())<p class="fix">${Icons.of("triangle-alert")}<span>${remark}</span></p>@endfor
@for(var part : story.parts())
<section class="part"><h3>${part.name()}@if(!part.remarks().isEmpty()) <small>${part.share()}</small>@endif</h3><div>
  <p class="asks">@for(var piece : part.text().pieces())@if(piece.differs())<mark>${piece.text()}</mark>@else${piece.text()}@endif@endfor</p>
  @for(String remark : part.remarks())<p class="fix">${Icons.of("triangle-alert")}<span>${remark}</span></p>@endfor
</div></section>
@endfor
@if(!story.numbers().isEmpty())
<section class="part"><h3>Numbers</h3><div><p class="asks">${story.numbers()}</p></div></section>
@endif
