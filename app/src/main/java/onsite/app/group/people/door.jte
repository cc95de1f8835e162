@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@param PageLayout chrome
@param gg.jte.Content content
@param String lead
@param String note = ""
@template.platform.web.layout(chrome = chrome, bare = true, content = @`
<div class="welcome">
  <section class="question joining" aria-labelledby="question" data-once>
    <p class="brand narrow-only">${Icons.of("circle-check")}Onsite</p>
    <div><h1 id="question">${chrome.title()}</h1><p class="lead muted">${lead}</p></div>
    ${content}
  </section>
  <aside class="promise" aria-labelledby="about">
    <p class="brand wide-only">${Icons.of("circle-check")}Onsite</p>
    <h2 id="about">What you do here is yours</h2>
    <ul>
      <li>${Icons.of("lock")}<span><b>A journal of your own</b> Nobody in your group sees your code, notes, stories or offers unless you show them.</span></li>
      <li>${Icons.of("list-checks")}<span><b>Help if you want it</b> Onsite asks you before a teacher can see where you're stuck.</span></li>
      <li>${Icons.of("upload")}<span><b>Take it with you</b> Bring the journal you have, and export everything when you leave.</span></li>
    </ul>
    @if(!note.isEmpty())<p class="muted">${note}</p>@endif
  </aside>
</div>
`)
