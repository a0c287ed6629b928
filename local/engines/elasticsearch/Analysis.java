import static org.apache.lucene.analysis.miscellaneous.WordDelimiterIterator.DEFAULT_WORD_DELIM_TABLE;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.en.EnglishMinimalStemFilter;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.miscellaneous.KeywordRepeatFilter;
import org.apache.lucene.analysis.miscellaneous.RemoveDuplicatesTokenFilter;
import org.apache.lucene.analysis.miscellaneous.WordDelimiterGraphFilter;
import org.apache.lucene.analysis.pattern.PatternReplaceCharFilter;
import org.elasticsearch.index.analysis.CharFilterFactory;
import org.elasticsearch.index.analysis.NormalizingCharFilterFactory;
import org.elasticsearch.index.analysis.NormalizingTokenFilterFactory;
import org.elasticsearch.index.analysis.TokenFilterFactory;
import org.elasticsearch.indices.analysis.AnalysisModule.AnalysisProvider;
import org.elasticsearch.plugins.AnalysisPlugin;
import org.elasticsearch.plugins.Plugin;

/**
 * The filters that the search index uses. Official distributions have them in the module analysis-common, which Maven
 * Central lacks; this registers the same filters of Lucene under the same names.
 */
public final class Analysis extends Plugin implements AnalysisPlugin {
  private static final int WORD_PARTS =
      WordDelimiterGraphFilter.GENERATE_WORD_PARTS
          | WordDelimiterGraphFilter.GENERATE_NUMBER_PARTS
          | WordDelimiterGraphFilter.CATENATE_ALL
          | WordDelimiterGraphFilter.STEM_ENGLISH_POSSESSIVE;

  /** Elasticsearch's default, but not Lucene's: each part of a word is highlighted on its own. */
  private static final boolean ADJUST_OFFSETS = true;

  @Override
  public Map<String, AnalysisProvider<CharFilterFactory>> getCharFilters() {
    return Map.of(
        "pattern_replace",
        (index, environment, name, settings) -> {
          Pattern pattern = Pattern.compile(settings.get("pattern", ""));
          String replacement = settings.get("replacement", "");
          return new NormalizingCharFilterFactory() {
            @Override
            public String name() {
              return name;
            }

            @Override
            public java.io.Reader create(java.io.Reader reader) {
              return new PatternReplaceCharFilter(pattern, replacement, reader);
            }
          };
        });
  }

  @Override
  public Map<String, AnalysisProvider<TokenFilterFactory>> getTokenFilters() {
    Map<String, AnalysisProvider<TokenFilterFactory>> filters = new LinkedHashMap<>();
    filters.put(
        "asciifolding",
        (index, environment, name, settings) ->
            new NormalizingTokenFilterFactory() {
              @Override
              public String name() {
                return name;
              }

              @Override
              public TokenStream create(TokenStream tokens) {
                return new ASCIIFoldingFilter(tokens);
              }
            });
    filters.put("keyword_repeat", always(KeywordRepeatFilter::new));
    filters.put("remove_duplicates", always(RemoveDuplicatesTokenFilter::new));
    // Each of the next two stands for the options that the index uses.
    filters.put("stemmer", always(EnglishMinimalStemFilter::new));
    filters.put(
        "word_delimiter_graph",
        always(
            tokens ->
                new WordDelimiterGraphFilter(
                    tokens, ADJUST_OFFSETS, DEFAULT_WORD_DELIM_TABLE, WORD_PARTS, null)));
    return filters;
  }

  private static AnalysisProvider<TokenFilterFactory> always(UnaryOperator<TokenStream> filter) {
    return (index, environment, name, settings) ->
        new TokenFilterFactory() {
          @Override
          public String name() {
            return name;
          }

          @Override
          public TokenStream create(TokenStream tokens) {
            return filter.apply(tokens);
          }
        };
  }
}
