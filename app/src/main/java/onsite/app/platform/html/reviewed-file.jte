<%-- `link` opens the form for a line, unless it's null. `remarks` gives the comments and the form below a line. --%>
@import java.util.function.IntFunction
@import java.util.function.IntPredicate
@import onsite.app.platform.html.ReviewedFile
@param ReviewedFile file
@param String language
@param boolean open
@param IntFunction<String> link
@param IntPredicate hasRemarks
@param IntFunction<gg.jte.Content> remarks
<details class="reviewed-file" open="${open}">
  <summary>
    <b>${file.name()}</b>
    @if(file.isChanged())<span class="v-ac">+${file.diff().added()}</span> <span class="v-wa">−${file.diff().removed()}</span>@endif
  </summary>
  <table class="diff">
    <caption class="unseen">${file.name()}</caption>
    <tbody>
      @for(var row : file.diff().rows())
        !{int line = ReviewedFile.line(row);}
        <tr class="${row.kind()}">
          <td class="ln">@if(link != null && line > 0)<a href="${link.apply(line)}" aria-label="Comment on line ${line} of ${file.name()}">${line}</a>@else${row.after()}@endif</td>
          <td class="sign">${row.sign()}</td>
          <td><code class="language-${language}">${row.text()}</code></td>
        </tr>
        @if(line > 0 && hasRemarks.test(line))<tr class="remark"><td colspan="3">${remarks.apply(line)}</td></tr>@endif
      @endfor
    </tbody>
  </table>
</details>
