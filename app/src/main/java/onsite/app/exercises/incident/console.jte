@import onsite.app.exercises.incident.ConsoleView
@import onsite.app.platform.web.PageLayout
@import onsite.app.platform.html.Icons
@import onsite.incident.shift.DebriefPhrases
@param PageLayout chrome
@param ConsoleView view
!{var shift = view.shift(); String address = view.address(); int step = view.step(); var messages = view.messages();}
@template.platform.context.room(chrome = chrome, script = "incident.js", title = shift.drill().name(), panel = view.round(), hasOwnEnding = true, stages = @`
  <ol class="road" id="road" aria-label="Steps" data-fresh>
    @for(int i = 0; i < ConsoleView.STEPS.size(); i++)
    <li class="${i < step ? "done" : null}" aria-current="${i == step && shift.paged().isPresent() ? "step" : null}">
      <span>@if(i < step)${Icons.of("check")}@endif${ConsoleView.STEPS.get(i)}</span><progress max="1" value="${i < step ? "1" : "0"}" aria-label="${ConsoleView.STEPS.get(i)}"></progress>
    </li>
    @endfor
  </ol>
`, controlsOutsideRound = @`
  <p class="clock left" id="elapsed" role="timer" data-fresh><strong class="time">${view.elapsed()}</strong> <span class="unit">${shift.paged().isPresent()
      ? "since you were paged"
      : "on call"}</span></p>
  <button type="button" data-opens="ending" aria-label="End the drill"><span>End<span class="wide-only"> the drill</span></span></button>
`, content = @`
<p class="notice bad" id="offline" role="alert" hidden>Onsite isn't responding. Everything you did is saved, and this page continues when it's back.</p>
<div class="panes" id="incident" data-address="${address}" data-layout="${shift.isReady() ? "running" : "starting"}">
  <section class="watch" aria-label="Signals">
    @if(!shift.isReady())
    <div class="page narrow">@template.platform.html.empty(
        title = "The shop is starting",
        text = "That takes a few seconds. Meanwhile, read what your colleague wrote.")</div>
    @else
    <div class="signal pain" id="pain" data-fresh>
      <p class="countdown">
        @if(view.worst().isPresent())
        !{var count = shift.impact().of(view.worst().get());}
        <strong>${DebriefPhrases.number(count.bad())}</strong><b>${DebriefPhrases.harm(view.worst().get(), count, true)}</b>
        @else
        <strong>OK</strong><b>No customer is affected</b>
        @endif
        <span class="muted">${view.recently()}</span>
      </p>
      <div>@template.exercises.incident.chart(
          chart = view.chart(),
          height = 104,
          label = "Customer requests per second. " + shift.impact().summary() + ".")@template.exercises.incident.key(from = shift.minute(0), to = shift.clock(shift.now()))</div>
    </div>
    <div class="pane-head">
      <div class="tabs" id="signal-tabs" role="tablist" aria-label="Signals">
        @for(var panel : view.panels())@template.platform.editor.tab(id = panel.id(), label = panel.label(), first = panel == view.panels().getFirst())@endfor
        @template.platform.editor.tab(id = "logs", label = "Search")
        @template.platform.editor.tab(id = "sql", label = "SQL")
      </div>
    </div>
    @for(var panel : view.panels())
    <div role="tabpanel" id="panel-${panel.id()}" aria-labelledby="tab-${panel.id()}" hidden="${panel != view.panels().getFirst()}">
      <ul class="signals" id="rows-${panel.id()}" data-rows>
        @if(panel.rows().isEmpty())<li class="muted" data-key=""><p>${panel.empty()}</p></li>@endif
        @for(var row : panel.rows())
        <li data-key="${row.key()}">
          <button type="button" class="signal" aria-expanded="false"><span><b>${row.title()}</b><small>${row.note()}</small></span>@if(row.chart().isPresent())@template.exercises.incident.chart(
              chart = row.chart().get())@endif</button>
          <div class="opened" hidden></div>
        </li>
        @endfor
      </ul>
    </div>
    @endfor
    <div class="opened" role="tabpanel" id="panel-logs" aria-labelledby="tab-logs" hidden>
      <form class="act" method="post" action="${address}/search" data-into="found">
        <input type="text" name="text" aria-label="Search all logs" placeholder="A word, an order number, or a trace ID" maxlength="500" required><button>Search</button>
      </form>
      <p class="hint-line">Each server writes a file of JSON lines. In your terminal: <code>cd '${view.folder()}'</code></p>
      <div class="stack wide" id="found"></div>
    </div>
    <div class="opened" role="tabpanel" id="panel-sql" aria-labelledby="tab-sql" hidden>
      <form class="stack" method="post" action="${address}/sql" data-into="result">
        <textarea name="text" class="code" rows="3" aria-label="SQL statement" spellcheck="false" maxlength="2000" required>SELECT sql FROM sqlite_master</textarea>
        <div class="row">
          <button>Run</button>
          <span class="hint-line">This is the shop's live SQLite database. A statement that writes counts as an action.</span>
        </div>
      </form>
      <div class="stack wide" id="result"></div>
    </div>
    @endif
  </section>
  <section class="talk" aria-label="Incident">
    <div class="lines" id="shift-log" role="log" aria-label="What has happened" tabindex="0">
      @for(var message : messages)
      <div class="${message.own() ? "me" : message == messages.getLast() && message.who().equals("Pager") ? "latest" : null}">
        <b>${message.who()} @if(!message.time().isEmpty())<time>${message.time()}</time>@endif</b>
        <p>${message.text()}</p>
      </div>
      @endfor
    </div>
    @if(shift.isReady())
    <div class="answering">
      <div id="ringing" data-fresh>@if(view.isRinging())<form method="post"
        action="${address}/acknowledge" data-stays="verb"><button class="primary big" id="acknowledge">Acknowledge</button></form>@endif</div>
      <div id="pins" data-fresh>
        @if(!shift.pins().isEmpty())
        <form method="post" action="${address}/unpin" data-stays>
          <ul aria-label="Your evidence">
            @for(var pin : shift.pins())
            <li data-key="${pin.key()}">
              <span title="${pin.text()}"><b>Pinned:</b> ${pin.text()}</span><button class="plain square small"
                name="key" value="${pin.key()}" aria-label="Unpin ${pin.text()}">${Icons.of("x")}</button>
            </li>
            @endfor
          </ul>
        </form>
        @endif
      </div>
      <div id="state" data-fresh>@if(!view.state().isEmpty())<p class="notice">${view.state()}</p>@endif</div>
      @template.exercises.incident.act(menus = view.menus(), action = address + "/do")
      <form class="row" method="post" action="${address}/over" data-stays>
        <button type="button" data-opens="telling">Tell customers</button><button type="button" data-opens="noting">Note</button><button>It's over</button>
      </form>
    </div>
    @endif
  </section>
  @if(view.round().isPresent())${view.round().get().talk()}@endif
</div>
<dialog id="telling" aria-labelledby="telling-title">
  <form class="stack" method="post" action="${address}/tell" data-stays>
    <h2 id="telling-title">Tell customers</h2>
    <label for="update">What do they need to know?</label><textarea id="update" name="text" rows="3" maxlength="500" required data-once></textarea>
    <fieldset><legend class="hint-line">What's affected?</legend>
      <label><input type="checkbox" name="about" value="browse"> Browsing the shop</label>
      <label><input type="checkbox" name="about" value="buy"> Checkout</label>
      <label><input type="checkbox" name="about" value="confirmation"> Confirmation emails</label>
      <label><input type="checkbox" name="about" value="statement"> What we charge</label>
      <label><input type="checkbox" name="about" value="nothing"> Nothing: everything works</label>
    </fieldset>
    <label for="next-update">Next update</label><select id="next-update" name="next">
      <option value="5">In 5 minutes</option>
      <option value="10" selected>In 10 minutes</option>
      <option value="30">In 30 minutes</option>
      <option value="">No more updates</option>
    </select>
    <div class="row"><button class="primary">Send</button><button type="button" data-closes>Cancel</button></div>
  </form>
</dialog>
<dialog id="noting" aria-labelledby="noting-title">
  <form class="stack" method="post" action="${address}/note" data-stays>
    <h2 id="noting-title">Write a note</h2>
    <label for="note">It goes into the postmortem's timeline.</label><textarea id="note" name="text" rows="3" maxlength="500" required data-once></textarea>
    <div class="row"><button class="primary">Save</button><button type="button" data-closes>Cancel</button></div>
  </form>
</dialog>
<dialog id="ending" aria-labelledby="ending-title">
  <h2 id="ending-title">End the drill?</h2>
  <p>The shop stops right away${view.round().isPresent() ? ", and the round ends once you've named the cause" : ""}.
    If you think you've fixed it, choose “It's over” instead: the shop keeps running for another minute, so you'll see if the fix worked.</p>
  <form class="row" method="post" action="${address}/end"><button class="primary">End the drill</button><button type="button" data-closes autofocus>Keep going</button></form>
</dialog>
`)
