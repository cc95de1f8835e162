package onsite.bench.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import onsite.systems.run.ScratchFolders;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.queryparser.classic.ParseException;
import org.apache.lucene.queryparser.classic.QueryParser;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;

/// Lucene with its defaults, for one thread. It memory-maps its files, which is faster than keeping them on the heap.
final class LuceneIndex implements AutoCloseable {
    private final StandardAnalyzer analyzer = new StandardAnalyzer();
    private final QueryParser parser = new QueryParser("text", analyzer);
    private final Path folder = Files.createTempDirectory("onsite-lucene");
    private final Directory directory = FSDirectory.open(folder);
    private final DirectoryReader reader;
    private final IndexSearcher searcher;

    LuceneIndex(List<LuceneComparison.Text> texts) throws IOException {
        try (var writer = new IndexWriter(directory, new IndexWriterConfig(analyzer))) {
            for (LuceneComparison.Text each : texts) {
                var document = new Document();
                document.add(new StringField("id", each.id(), Field.Store.YES));
                document.add(new TextField("text", each.text(), Field.Store.NO));
                writer.addDocument(document);
            }
        }
        reader = DirectoryReader.open(directory);
        searcher = new IndexSearcher(reader);
    }

    /// The ids of the best ten.
    List<String> search(String query) throws IOException, ParseException {
        var ids = new ArrayList<String>();
        var stored = searcher.storedFields();
        for (var hit : searcher.search(parser.parse(query), 10).scoreDocs) {
            ids.add(stored.document(hit.doc).get("id"));
        }
        return ids;
    }

    @Override
    public void close() throws IOException {
        reader.close();
        directory.close();
        ScratchFolders.delete(folder);
    }
}
