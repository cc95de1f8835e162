@import onsite.app.platform.web.Icons
@import onsite.app.platform.editorial.Editorial
@param Editorial.Block.Solutions solutions
@param String language
!{var first = solutions.first(language);}
<fieldset class="codes">
  <legend class="unseen">Language</legend>
  @for(var solution : solutions.each())
  <label><input type="radio" name="code-${solutions.number()}" value="${solution.language()}" aria-label="Solution in ${solution.label()}" checked="${solution == first}">${solution.label()}</label>
  @endfor
  @for(var solution : solutions.each())
  !{var id = "code-" + solutions.number() + "-" + solutions.each().indexOf(solution);}
  <div>
    <button type="button" class="small plain" data-copy="${id}">${Icons.of("copy")}<span class="words">Copy</span></button>
    <pre tabindex="0" role="group" aria-label="Solution in ${solution.label()}"><code id="${id}" class="language-${solution.language()}">${solution.source()}</code></pre>
  </div>
  @endfor
</fieldset>
