package org.tarndb.interop;

import static dev.langchain4j.store.embedding.filter.MetadataFilterBuilder.metadataKey;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.langchain4j.data.document.Metadata;
import dev.langchain4j.data.embedding.Embedding;
import dev.langchain4j.data.segment.TextSegment;
import dev.langchain4j.store.embedding.EmbeddingSearchRequest;
import dev.langchain4j.store.embedding.filter.Filter;
import dev.langchain4j.store.embedding.pgvector.DefaultMetadataStorageConfig;
import dev.langchain4j.store.embedding.pgvector.MetadataStorageMode;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore;
import dev.langchain4j.store.embedding.pgvector.PgVectorEmbeddingStore.SearchMode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.ai.document.Document;
import org.springframework.ai.embedding.EmbeddingModel;
import org.springframework.ai.embedding.EmbeddingRequest;
import org.springframework.ai.embedding.EmbeddingResponse;
import org.springframework.ai.vectorstore.SearchRequest;
import org.springframework.ai.vectorstore.pgvector.PgVectorStore;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tarndb.junit.TarnDatabase;

/** Runs the unchanged pgvector stores of Spring AI and LangChain4j with pgjdbc in process. */
@Tag("slow")
@TarnDatabase(driver = TarnDatabase.Driver.POSTGRESQL)
class VectorStoresTest {
    private static final int DOCUMENTS = 1000;

    /** Places the text "item N" on a circle, so that its neighbors are the items with the nearest numbers. */
    private static float[] embed(String text) {
        double angle = Double.parseDouble(text.substring("item ".length())) * Math.PI / DOCUMENTS;
        return new float[] {(float) Math.cos(angle), (float) Math.sin(angle), 0};
    }

    private static final class CircleModel implements EmbeddingModel {
        @Override
        public EmbeddingResponse call(EmbeddingRequest request) {
            return new EmbeddingResponse(request.getInstructions().stream()
                    .map(text -> new org.springframework.ai.embedding.Embedding(VectorStoresTest.embed(text), 0))
                    .toList());
        }

        @Override
        public float[] embed(Document document) {
            return VectorStoresTest.embed(String.valueOf(document.getText()));
        }
    }

    private static void assertIndexWasUsed(DataSource dataSource) {
        assertTrue(new JdbcTemplate(dataSource).queryForObject("""
                SELECT sum(idx_scan) > 0 FROM pg_stat_user_indexes
                WHERE pg_get_indexdef(indexrelid) ~ 'hnsw|ivfflat'""", Boolean.class));
    }

    @ParameterizedTest
    @CsvSource({"HNSW, COSINE_DISTANCE", "IVFFLAT, EUCLIDEAN_DISTANCE", "HNSW, NEGATIVE_INNER_PRODUCT"})
    void springAi(PgVectorStore.PgIndexType index, PgVectorStore.PgDistanceType distance, DataSource dataSource) {
        PgVectorStore.PgVectorStoreBuilder builder = PgVectorStore.builder(
                        new JdbcTemplate(dataSource), new CircleModel())
                .dimensions(3)
                .indexType(index)
                .distanceType(distance);
        PgVectorStore store = builder.initializeSchema(true).build();
        store.afterPropertiesSet();
        builder.vectorTableValidationsEnabled(true).build().afterPropertiesSet();
        store.add(IntStream.range(0, DOCUMENTS)
                .mapToObj(i -> new Document(new UUID(0, i).toString(), "item " + i, Map.of("group", i % 100)))
                .toList());
        assertEquals(List.of("item 500", "item 501", "item 499"), search(store, "", 0));
        assertEquals(List.of("item 507", "item 407", "item 607"), search(store, "group == 7", 0));
        assertEquals(List.of("item 507"), search(store, "group in [7]", 0.97));
        store.delete(List.of(new UUID(0, 500).toString()));
        store.delete("group == 99");
        store.add(List.of(new Document(new UUID(0, 3).toString(), "item 500.5", Map.of())));
        assertEquals(List.of("item 500.5", "item 501", "item 502"), search(store, "", 0));
        // Spring AI orders by 1 plus the inner product, for which pgvector cannot use an index either.
        if (distance != PgVectorStore.PgDistanceType.NEGATIVE_INNER_PRODUCT) {
            assertIndexWasUsed(dataSource);
        }
    }

    private static List<String> search(PgVectorStore store, String filter, double threshold) {
        SearchRequest request = SearchRequest.builder()
                .query("item 500.3")
                .topK(3)
                .similarityThreshold(threshold)
                .filterExpression(filter.isEmpty() ? null : filter)
                .build();
        return store.similaritySearch(request).stream().map(Document::getText).toList();
    }

    @ParameterizedTest
    @CsvSource({
        "COMBINED_JSON, metadata JSON NULL, VECTOR",
        "COMBINED_JSONB, metadata JSONB NULL, HYBRID",
        "COLUMN_PER_KEY, shelf int NULL, VECTOR"
    })
    void langChain4j(MetadataStorageMode storage, String column, SearchMode mode, DataSource dataSource) {
        PgVectorEmbeddingStore store = PgVectorEmbeddingStore.datasourceBuilder()
                .datasource(dataSource)
                .table("embeddings")
                .dimension(3)
                .useIndex(true)
                .indexListSize(10)
                .searchMode(mode)
                .metadataStorageConfig(DefaultMetadataStorageConfig.builder()
                        .storageMode(storage)
                        .columnDefinitions(List.of(column))
                        .build())
                .build();
        List<TextSegment> segments = IntStream.range(0, DOCUMENTS)
                .mapToObj(i -> TextSegment.from("item " + i, new Metadata().put("shelf", i % 100)))
                .toList();
        List<String> ids = store.addAll(
                segments.stream()
                        .map(segment -> Embedding.from(embed(segment.text())))
                        .toList(),
                segments);
        assertEquals(List.of("item 500", "item 501", "item 499"), search(store, null, 0));
        assertEquals(
                List.of("item 507", "item 407", "item 607"),
                search(store, metadataKey("shelf").isEqualTo(7), 0));
        if (mode == SearchMode.VECTOR) {
            assertEquals(List.of("item 507"), search(store, metadataKey("shelf").isIn(7), 0.99));
            assertIndexWasUsed(dataSource);
        }
        store.remove(ids.get(500));
        store.removeAll(metadataKey("shelf").isGreaterThan(98));
        assertEquals(List.of("item 501", "item 502", "item 498"), search(store, null, 0));
        store.removeAll();
        assertEquals(List.of(), search(store, null, 0));
    }

    private static List<String> search(PgVectorEmbeddingStore store, @Nullable Filter filter, double minScore) {
        EmbeddingSearchRequest request = EmbeddingSearchRequest.builder()
                .query("item 500")
                .queryEmbedding(Embedding.from(embed("item 500.3")))
                .maxResults(3)
                .minScore(minScore)
                .filter(filter)
                .build();
        return store.search(request).matches().stream()
                .map(match -> match.embedded().text())
                .toList();
    }
}
