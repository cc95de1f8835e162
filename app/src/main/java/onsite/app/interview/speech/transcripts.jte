@import java.util.List
@import onsite.app.interview.speech.TranscriptView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param List<TranscriptView.Link> view
@template.platform.web.layout(chrome = chrome, content = @`
<div class="page narrow">
  <p class="trail"><a href="/mocks">Mock interviews</a></p>
  <h1>Transcripts</h1>
  @if(view.isEmpty())
  @template.platform.html.empty(
      title = "You have no transcripts",
      text = "Turn on Hands-free in a mock round, or record yourself telling a story.",
      action = "Go to mock interviews",
      address = "/mocks")
  @else
  !{var transcripts = chrome.paging().page(view, "/transcripts");}
  <ul class="tasks">
    @for(var link : transcripts.items())
    <li><a href="${link.address()}">
      ${Icons.of("mic")}
      <span class="name">${link.name()}</span>
      <span class="time">${link.at().words()}</span>
    </a></li>
    @endfor
  </ul>
  @template.platform.html.pager(links = transcripts.links(), name = "Transcripts")
  @endif
</div>
`)
