@param onsite.app.admin.setup.McpSnippets snippets
<div class="inside stack">
  <p>Connect the assistant that you already use, and ask it to interview you with Onsite.
    It gets the questions, everything you say and submit in its rounds, and your results.
    As your tutor, it also gets your code for the exercise that it asks about. Onsite has to be running.</p>
  @if(!snippets.note().isEmpty())<p class="hint-line">${snippets.note()}</p>@endif
  !{var all = snippets.all();}
  @for(int i = 0; i < all.size(); i++)
  <div class="list-head">
    <h3>${all.get(i).app()}</h3>
    <button type="button" class="link" data-copy="mcp-${i}" aria-label="Copy the lines for ${all.get(i).app()}">
      <span class="words">Copy</span>
    </button>
  </div>
  <p class="hint-line">${all.get(i).where()}</p>
  <pre class="value wrapped" id="mcp-${i}" tabindex="0" role="group" aria-label="Lines for ${all.get(i).app()}">${all.get(i).text()}</pre>
  @endfor
  <p class="hint-line">An app that only connects to public servers can still read your answers, by copy and paste.</p>
</div>
